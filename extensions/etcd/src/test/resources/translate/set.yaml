kind: Service
spec: {clusterIP: None}
---
kind: StatefulSet
spec:
  template:
    spec:
      containers:
        - name: etcd-backup
          command: [etcdctl, --user=root:hush, snapshot, save, x]
        - name: store
          env: [{name: MEMBER, value: b}]
          volumeMounts: [{name: data, mountPath: /disk}]
          command: [sh, -ec]
          args:
            - |
              # The members don't change.
              PEERS="a=http://one:2380,b=http://two:2380"
              export ETCD_AUTO_COMPACTION_RETENTION=2
              exec etcd --name $(MEMBER) --data-dir '/disk/a b' \
                --initial-cluster $PEERS >>/log 2>&1
