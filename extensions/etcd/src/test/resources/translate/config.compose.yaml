services:
  store:
    command: [etcd, --config-file, /etc/etcd.yaml, --name=ignored]
    volumes: ["./config.yaml:/etc/etcd.yaml:ro", "data:/disk"]
