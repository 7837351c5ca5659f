# How long an fsync takes, which is what a Raft write waits for, and the IOPS and throughput that a disk sustains. Bursts do not count.
apiVersion: nines/v1
kind: Disks
metadata:
  name: public-cloud
  description: "Network disks of AWS, Azure, Google and Hetzner, and local disks."
disks:
  gp3:
    fsync: {lognormal: {median: 0.66ms, sigma: 0.33}, min: 0.33ms, max: 5.1ms}
    iops: 3000/s
    throughput: 125MiB/s
    largest: {upTo: 64Ti, iops: 80000/s, throughput: 2000MiB/s}
    network: true
    source: "besthub.dev, fio with 2,300-byte writes on m6i.xlarge: mean 0.70 ms, sd 0.24, min 0.327, max 5.09; IOPS and throughput: what every volume has; these and the largest: EC2's CreateVolume, botocore 1.45.11"
  gp2:
    fsync: {lognormal: {median: 1.38ms, sigma: 0.28}, min: 0.5ms, max: 10ms}
    iopsPerGiB: 3/s
    maxIops: 16000/s
    largest: {upTo: 16Ti}
    throughput: 250MB/s
    sizes: [{upTo: 33Gi, iops: 100/s, throughput: 128MB/s}, {upTo: 333Gi, throughput: 128MB/s}]
    network: true
    source: "besthub.dev, fio with 2,300-byte writes, 300 GB with 900 IOPS: mean 1.42 ms, p99 2.67 ms; min and max are assumptions; the other limits: EBS user guide, unverified"
  io2:
    fsync: {lognormal: {median: 0.66ms, sigma: 0.33}, min: 0.33ms, max: 5.1ms}
    iops: 10000/s
    throughput: 500MB/s
    network: true
    source: "assumption: the fsync was not measured, so as gp3; IOPS and throughput are assumptions: both are bought"
  premium-ssd:
    fsync: {lognormal: {median: 1.4ms, sigma: 0.4}, min: 0.5ms, max: 15ms}
    iops: 20000/s
    throughput: 900MB/s
    sizes:
      - {upTo: 32Gi, iops: 120/s, throughput: 25MB/s}
      - {upTo: 64Gi, iops: 240/s, throughput: 50MB/s}
      - {upTo: 128Gi, iops: 500/s, throughput: 100MB/s}
      - {upTo: 256Gi, iops: 1100/s, throughput: 125MB/s}
      - {upTo: 512Gi, iops: 2300/s, throughput: 150MB/s}
      - {upTo: 1024Gi, iops: 5000/s, throughput: 200MB/s}
      - {upTo: 4096Gi, iops: 7500/s, throughput: 250MB/s}
      - {upTo: 8192Gi, iops: 16000/s, throughput: 500MB/s}
      - {upTo: 16384Gi, iops: 18000/s, throughput: 750MB/s}
    network: true
    source: "assumption: the fsync was not measured, so as gp2; IOPS and throughput: azure-docs, disk-storage-premium-ssd-sizes.md"
  premium-ssd-v2:
    fsync: {lognormal: {median: 1.4ms, sigma: 0.4}, min: 0.5ms, max: 15ms}
    iops: 3000/s
    throughput: 125MB/s
    network: true
    source: "assumption: the fsync was not measured, so as gp2; IOPS and throughput: what Azure's price list includes in every disk"
  pd-ssd:
    fsync: {lognormal: {median: 1.4ms, sigma: 0.4}, min: 0.5ms, max: 15ms}
    iops: 6000/s
    iopsPerGiB: 30/s
    maxIops: 100000/s
    throughput: 240MiB/s
    throughputPerGiB: 0.48MiB/s
    maxThroughput: 1200MiB/s
    network: true
    source: "assumption: the fsync was not measured, so as gp2; IOPS: Google, Persistent Disk performance; throughput and maxima: the same, unverified"
  pd-balanced:
    fsync: {lognormal: {median: 1.4ms, sigma: 0.4}, min: 0.5ms, max: 15ms}
    iops: 3000/s
    iopsPerGiB: 6/s
    maxIops: 80000/s
    throughput: 140MiB/s
    throughputPerGiB: 0.28MiB/s
    maxThroughput: 1200MiB/s
    network: true
    source: "assumption: the fsync was not measured, so as gp2; IOPS and throughput: Google, Persistent Disk performance, unverified"
  volume:
    fsync: {lognormal: {median: 1.4ms, sigma: 0.4}, min: 0.5ms, max: 15ms}
    iops: 5000/s
    throughput: 200MB/s
    largest: {upTo: 10Ti}
    network: true
    source: "assumption: the fsync was not measured, so as gp2; IOPS, throughput and size: Hetzner Docs, Volumes, unverified"
  local-nvme: {fsync: {lognormal: {median: 0.25ms, sigma: 0.4}, min: 50us, max: 5ms}, iops: 100000/s, throughput: 1GB/s, source: "Ongaro 2014 (thesis), chapter 10: about 0.25 ms for 1 KB on a data-centre SSD; the scatter is an assumption; IOPS and throughput are assumptions"}
  hdd: {fsync: {lognormal: {median: 8ms, sigma: 0.5}, min: 2ms, max: 100ms}, iops: 120/s, throughput: 150MB/s, source: "assumption: one turn of a 7,200 rpm disk; IOPS and throughput are assumptions"}
  nfs: {fsync: {lognormal: {median: 3ms, sigma: 0.5}, min: 1ms, max: 300ms}, source: "assumption: a network file system such as EFS, Azure Files or Filestore; it was not measured"}
  unknown-class: {fsync: {lognormal: {median: 3ms, sigma: 0.5}, min: 1ms, max: 100ms}, source: "assumption for a storage class that an import does not know: a slower fsync than any SSD here, and no known limits"}
  memory: {fsync: {fixed: 0s, max: 1us}, source: "no disk: nothing is ever durable"}
