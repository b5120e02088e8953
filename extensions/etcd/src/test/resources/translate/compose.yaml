x-member: &member
  image: example/etcd:3.6
  env_file: headings.env
  volumes: [{type: volume, source: data, target: /disk}]
services:
  app:
    image: example/app
    env_file: missing.env
    environment: {ETCD_PASSWORD: hush}
  first:
    <<: *member
    environment: {ETCD_NAME: a}
  second:
    <<: *member
    environment:
      - ETCD_AUTO_COMPACTION_RETENTION=${HOURS:-1}
    command: >
      etcd
      --data-dir "${DISK:-/disk}/a b"
