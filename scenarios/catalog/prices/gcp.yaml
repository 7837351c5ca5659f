# What Google Cloud asks, in USD, besides the tables of gcp.csv.
apiVersion: nines/v1
kind: Prices
metadata:
  name: gcp
  description: "List prices of Google Cloud, Linux."
currency: USD
sources:
  calculator-2025: {title: "Cyclenerd/google-cloud-pricing-cost-calculator pricing.yml at 0166a59, generated Thu Mar 6 2025", date: 2025-03-06, confidence: A}
  infracost: {title: "infracost, golden outputs of GKE clusters, forwarding rules and VPN tunnels", date: 2025-03-05, confidence: B}
  infracost-storage: {title: "infracost, golden outputs of Cloud SQL at 01c59b1 and of storage buckets at 28331f3; the date is assumed", date: 2024-07-01, confidence: B}
  evangelist: {title: "api-evangelist/google-cloud-load-balancing plans/google-cloud-load-balancing-plans-pricing.yml", date: 2026-09-20, confidence: B}
  by-vcpu: {title: "assumption: half the list price of Cloud SQL with 2 vCPUs in one region; of about this day", date: 2026-07-01, confidence: C}
  assumed: {title: "assumption: not checked against Google Cloud's price list; of about this day", date: 2024-07-01, confidence: C}
  thumb: {title: "assumption: a rule of thumb; on call 8 engineers at 25 % for 24x7 after Google's SRE book, the salary from Gcore's comparison of managed Kubernetes; of about this day", date: 2024-07-01, confidence: C}
  by-size: {title: "assumption: in proportion to the vCPUs, as the listed prices of n2-standard-2, -4 and -8 are", date: 2026-07-30, confidence: C}
machines:
  - {type: n2-standard-16, family: general, vcpus: 16, wholeMonth: 20%, source: by-size, perHour: {
      africa-south1: 0.854672, asia-east1: 0.899616, asia-east2: 1.087088, asia-northeast1: 0.996704, asia-northeast2: 0.997744, asia-northeast3: 0.997744,
      asia-south1: 0.933152, asia-south2: 0.933152, asia-southeast1: 0.958448, asia-southeast2: 1.044708, australia-southeast1: 1.1024,
      australia-southeast2: 0.937024, europe-central2: 0.940128, europe-north1: 0.855392, europe-southwest1: 0.916794, europe-west1: 0.854672,
      europe-west10: 1.001024, europe-west12: 1.002258, europe-west2: 1.000992, europe-west3: 1.000992, europe-west4: 0.855328,
      europe-west6: 1.017808, europe-west8: 0.901256, europe-west9: 0.901256, me-central1: 0.943988, me-central2: 1.24311, me-west1: 0.854638,
      northamerica-northeast1: 0.855328, northamerica-northeast2: 0.855328, southamerica-east1: 1.23328, southamerica-west1: 1.11103,
      us-central1: 0.776944, us-east1: 0.776944, us-east4: 0.875024, us-east5: 0.776944, us-south1: 0.916794, us-west1: 0.776944, us-west2: 0.933216,
      us-west3: 0.933216, us-west4: 0.874992}}
  - {type: n2-standard-32, family: general, vcpus: 32, wholeMonth: 20%, source: by-size, perHour: {
      africa-south1: 1.709344, asia-east1: 1.799232, asia-east2: 2.174176, asia-northeast1: 1.993408, asia-northeast2: 1.995488, asia-northeast3: 1.995488,
      asia-south1: 1.866304, asia-south2: 1.866304, asia-southeast1: 1.916896, asia-southeast2: 2.089416, australia-southeast1: 2.2048,
      australia-southeast2: 1.874048, europe-central2: 1.880256, europe-north1: 1.710784, europe-southwest1: 1.833588, europe-west1: 1.709344,
      europe-west10: 2.002048, europe-west12: 2.004516, europe-west2: 2.001984, europe-west3: 2.001984, europe-west4: 1.710656,
      europe-west6: 2.035616, europe-west8: 1.802512, europe-west9: 1.802512, me-central1: 1.887976, me-central2: 2.48622, me-west1: 1.709276,
      northamerica-northeast1: 1.710656, northamerica-northeast2: 1.710656, southamerica-east1: 2.46656, southamerica-west1: 2.22206,
      us-central1: 1.553888, us-east1: 1.553888, us-east4: 1.750048, us-east5: 1.553888, us-south1: 1.833588, us-west1: 1.553888, us-west2: 1.866432,
      us-west3: 1.866432, us-west4: 1.749984}}
  - {type: n2-highmem-2, family: memory, vcpus: 2, perHour: {us-central1: 0.131014}, wholeMonth: 20%, source: calculator-2025}
discounts:                                                                      # n2-standard-4 in us-central1: 89.326 and 63.811 a month, of 141.79.
  - {purchase: reserved-1y, share: 37%, source: calculator-2025}
  - {purchase: reserved-3y, share: 55%, source: calculator-2025}
disks:
  - {type: pd-ssd-regional, perGiBMonth: {us-central1: 0.34, us-east1: 0.34, us-west1: 0.34, europe-west1: 0.34}, source: calculator-2025}
  - {type: pd-balanced-regional, perGiBMonth: {us-central1: 0.20}, source: calculator-2025}
  - {type: pd-extreme, perGiBMonth: {us-central1: 0.125}, perIopsMonth: 0.065, source: calculator-2025}
  - {type: hyperdisk-extreme, perGiBMonth: {us-central1: 0.125}, perIopsMonth: 0.032, source: calculator-2025}
  - {type: local-nvme, perGiBMonth: {us-central1: 0.08}, source: calculator-2025}    # local SSD
transfers:
  - {scope: cross-region, out: 0.08, source: assumed}                            # Where gcp.csv has none: Africa, the Middle East, Oceania, Jakarta, Mexico.
services:
  - {name: kubernetes, per: hour, price: 0.10, source: infracost}
  - {name: load-balancer, per: hour, price: 0.025, source: evangelist}          # Five forwarding rules together.
  - {name: load-balancer-rule, per: hour, price: 0.01, source: evangelist}      # From the sixth on.
  - {name: load-balancer-traffic, per: GiB, price: 0.008, source: evangelist}
  - {name: vpn-tunnel, per: month, price: 36.50, source: infracost}
  - {name: snapshot, per: GiBMonth, price: {us-central1: 0.05}, source: calculator-2025}
  - {name: object-storage, per: GiBMonth, price: {us-central1: 0.020, us-east1: 0.020, us-west1: 0.020, europe-west1: 0.020, europe-west2: 0.023, europe-west3: 0.023}, source: calculator-2025}
  - {name: object-storage-dual-region, per: GiBMonth, price: 0.044, source: calculator-2025}   # eur4, nam4
  - {name: object-storage-multi-region, per: GiBMonth, price: 0.026, source: calculator-2025}
  - {name: postgres-vcpu, per: hour, price: 0.0675, source: by-vcpu}   # With 4 GiB.
  - {name: postgres-storage, per: GiBMonth, price: 0.17, source: infracost-storage}
  - {name: object-storage-put, per: thousand, price: 0.005, source: infracost-storage}
staff:
  perEngineerYear: 107167
  platforms: {kubernetes: 0.5, ecs: 0.5, vm: 0.6, bare-metal: 1.25}
  perMoreRegion: 0.4
  perStatefulSystem: 0.2
  onCall: {24x7: 2, 16x7: 1.33, 12x5: 0, 8x5: 0}
  source: thumb
