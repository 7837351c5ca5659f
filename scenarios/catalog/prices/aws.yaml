# What AWS asks, in USD, besides the tables of aws.csv. A golden output without a date has the date of its neighbours.
apiVersion: nines/v1
kind: Prices
metadata:
  name: aws
  description: "List prices of AWS, Linux."
currency: USD
sources:
  karpenter: {title: "aws/karpenter-provider-aws pkg/providers/pricing/zz_generated.pricing_aws.go, generated at 2026-07-20T13:44:30Z", date: 2026-07-20, confidence: A}
  infracost-ebs: {title: "infracost aws/testdata/ebs_volume_test.golden", date: 2024-07-01, confidence: B}
  infracost-transfer: {title: "infracost aws/testdata/data_transfer_test.golden", date: 2024-09-25, confidence: B}
  infracost-eks: {title: "infracost, golden output of EKS clusters", date: 2025-07-07, confidence: B}
  infracost-network: {title: "infracost, golden outputs of load balancers and NAT gateways", date: 2024-07-01, confidence: B}
  infracost-transit: {title: "infracost aws/testdata/ec2_transit_gateway_vpc_attachment_test.golden, of one region; others cost more in part", date: 2024-07-01, confidence: B}
  infracost-s3: {title: "infracost, golden output of S3 buckets", date: 2024-07-01, confidence: B}
  infracost-db: {title: "infracost, golden outputs of Aurora, RDS and OpenSearch", date: 2024-07-01, confidence: B}
  public-table: {title: "an undated table in public code, whose m6g and r6g equal AWS's list; of about this day", date: 2026-07-01, confidence: C}
  by-vcpu: {title: "assumption: half the list price of the size with 2 vCPUs, because each larger size doubles it; of about this day", date: 2026-07-01, confidence: C}
  assumed: {title: "assumption: not checked against AWS's price list; of about this day", date: 2024-07-01, confidence: C}
  commitment: {title: "assumption: usual discounts off on-demand; spot prices move by the hour; of about this day", date: 2024-07-01, confidence: C}
  thumb: {title: "assumption: a rule of thumb; on call 8 engineers at 25 % for 24x7 after Google's SRE book, the salary from Gcore's comparison of managed Kubernetes; of about this day", date: 2024-07-01, confidence: C}
machines:
  - {type: m8i.xlarge, family: general, vcpus: 4, perHour: {us-east-1: 0.21168}, source: karpenter}
  - {type: m8g.xlarge, family: general, vcpus: 4, perHour: {us-east-1: 0.17952}, source: karpenter}
  - {type: c6in.2xlarge, family: compute, vcpus: 8, perHour: {us-east-1: 0.4536}, source: karpenter}
discounts:
  - {purchase: reserved-1y, share: 37%, source: commitment}
  - {purchase: reserved-3y, share: 57%, source: commitment}
  - {purchase: spot, share: 65%, source: commitment}
disks:
  - {type: gp3, perGiBMonth: {us-east-1: 0.08}, iopsIncluded: 3000, perIopsMonth: 0.005, MBpsIncluded: 125, perMBpsMonth: 0.04, inMiB: true, source: infracost-ebs}
  - {type: gp2, perGiBMonth: {us-east-1: 0.10}, source: infracost-ebs}
  - {type: io1, perGiBMonth: {us-east-1: 0.125}, perIopsMonth: 0.065, source: infracost-ebs}
  - {type: io2, perGiBMonth: {us-east-1: 0.125}, perIopsMonth: 0.065, source: infracost-ebs}
  - {type: hdd, perGiBMonth: {us-east-1: 0.045}, source: infracost-ebs}         # st1
  - {type: sc1, perGiBMonth: {us-east-1: 0.015}, source: infracost-ebs}
  - {type: local-nvme, perGiBMonth: 0, source: assumed}                          # In the price of the machine: i3en, i4i.
transfers:
  - {scope: cross-zone, out: 0.01, in: 0.01, source: infracost-transfer}
  - {scope: cross-region, from: [us-east-1, us-east-2], to: [us-east-1, us-east-2], out: 0.01, source: infracost-transfer}
services:
  - {name: kubernetes, per: hour, price: 0.10, source: infracost-eks}
  - {name: kubernetes-extended-support, per: hour, price: 0.50, source: infracost-eks}   # On top of the above: 0.60 together.
  - {name: load-balancer-lcu, per: month, price: 5.84, source: infracost-network}        # An application load balancer's; a network one's is 4.38.
  - {name: transit-gateway-attachment, per: hour, price: 0.05, source: infracost-transit}
  - {name: transit-gateway-traffic, per: GB, price: 0.02, source: infracost-transit}
  - {name: object-storage, per: GiBMonth, price: 0.023, source: infracost-s3}
  - {name: object-storage-infrequent, per: GiBMonth, price: 0.0125, source: infracost-s3}
  - {name: object-storage-archive, per: GiBMonth, price: 0.0036, source: infracost-s3}
  - {name: object-storage-deep-archive, per: GiBMonth, price: 0.00099, source: infracost-s3}
  - {name: object-storage-put, per: thousand, price: 0.005, source: infracost-s3}
  - {name: aurora.db.t3.large, per: hour, price: {us-east-1: 0.164}, source: infracost-db}
  - {name: aurora-serverless-acu, per: hour, price: {us-east-1: 0.12}, source: infracost-db}
  - {name: rds.postgres.db.t3.large, per: hour, price: {us-east-1: 0.145}, source: infracost-db}
  - {name: rds.mysql.db.t3.large, per: hour, price: {us-east-1: 0.136}, source: infracost-db}
  - {name: rds.mysql.db.t3.large.multi-az, per: hour, price: {us-east-1: 0.272}, source: infracost-db}
  - {name: rds-storage, per: GiBMonth, price: {us-east-1: 0.115}, source: infracost-db}
  - {name: rds-storage-multi-az, per: GiBMonth, price: {us-east-1: 0.23}, source: infracost-db}
  - {name: rds-backup, per: GiBMonth, price: {us-east-1: 0.095}, source: infracost-db}
  - {name: opensearch.c4.2xlarge, per: hour, price: {us-east-1: 0.587}, source: infracost-db}
  - {name: opensearch.m7i.large, per: hour, price: {us-east-1: 0.161}, source: assumed}
  - {name: opensearch.m5.large, per: hour, price: {us-east-1: 0.142}, source: public-table}
  - {name: opensearch.m7g.large, per: hour, price: {us-east-1: 0.135}, source: public-table}
  - {name: opensearch.r7g.large, per: hour, price: {us-east-1: 0.178}, source: public-table}
  - {name: opensearch.r7i.large, per: hour, price: {us-east-1: 0.212}, source: public-table}
  - {name: opensearch.t3.medium, per: hour, price: {us-east-1: 0.073}, source: public-table}
  - {name: opensearch-vcpu, per: hour, price: {us-east-1: 0.0805}, source: by-vcpu}                      # m7i, with 4 GiB
  - {name: opensearch-memory-vcpu, per: hour, price: {us-east-1: 0.106}, source: by-vcpu}                # r7i, with 8 GiB
  - {name: postgres-vcpu, per: hour, price: {us-east-1: 0.089, eu-central-1: 0.106}, source: by-vcpu}   # RDS on m6i, with 4 GiB
  - {name: postgres-storage, per: GiBMonth, price: {us-east-1: 0.115}, source: infracost-db}
  - {name: opensearch-gp3, per: GiBMonth, price: {us-east-1: 0.122}, source: infracost-db}
staff:
  perEngineerYear: 107167
  platforms: {kubernetes: 0.5, ecs: 0.5, vm: 0.6, bare-metal: 1.25}
  perMoreRegion: 0.4
  perStatefulSystem: 0.2
  onCall: {24x7: 2, 16x7: 1.33, 12x5: 0, 8x5: 0}
  source: thumb
