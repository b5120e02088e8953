name: b
data-dir: /disk/a b
initial-cluster: a=http://one:2380,b=http://two:2380
auto-compaction-retention: 2
discovery-config: {auth: {password: hush}}
