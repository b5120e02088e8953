# Run scripts/site. The pages stay where GitHub shows them: pages.py adds those that nav names.
site_name: Balsa
site_description: A complete Raft for the JVM
docs_dir: static
site_dir: ../../target/site
use_directory_urls: false
hooks: [pages.py]
extra_css: [extra.css]

theme:
  name: material
  font: false
  palette:
    primary: blue grey
    accent: deep orange
  features: [navigation.top, search.highlight, toc.integrate]

markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true

nav:
  - Overview: README.md
  - Start:
      - docs/start/concepts.md
      - docs/start/first-cluster.md
      - docs/start/first-service.md
      - docs/start/first-comparison.md
  - Build:
      - docs/build/embedding.md
      - docs/build/clients.md
      - docs/build/services.md
      - docs/build/buffers.md
      - docs/build/disk.md
      - docs/build/groups.md
      - docs/build/splits.md
      - docs/build/consensus.md
  - Stores:
      - docs/build/store.md
      - docs/build/ranges.md
      - docs/build/etcd.md
      - docs/operate/from-etcd.md
  - Operate:
      - docs/operate/production.md
      - docs/operate/operating.md
      - docs/operate/security.md
      - docs/operate/members.md
      - docs/operate/hosts.md
      - docs/operate/backups.md
      - docs/operate/upgrades.md
      - docs/operate/monitoring.md
      - docs/operate/failures.md
      - docs/operate/troubleshooting.md
  - Measure:
      - docs/measure/figures.md
      - docs/measure/measuring.md
      - docs/measure/service.md
      - results/README.md
      - Versus, for any JMH project: compare/README.md
      - compare/method.md
  - Reference:
      - docs/reference/guarantees.md
      - docs/reference/settings.md
      - docs/reference/versions.md
  - Javadoc:
      - core and consensus: api/core/index.html
      - codecs: api/codecs/index.html
      - rocksdb: api/rocksdb/index.html
      - ranges: api/ranges/index.html
      - testkit: api/testkit/index.html
      - micrometer: api/micrometer/index.html
      - protobuf: api/protobuf/index.html
  - Internals:
      - docs/architecture.md
      - docs/internals/nodes.md
      - docs/internals/lost-entries.md
      - docs/internals/hosts.md
      - docs/internals/store.md
      - docs/internals/ranges.md
      - docs/internals/benchmarks.md
      - The files of the suite: docs/internals/result-files.md
      - docs/internals/testing.md
      - docs/internals/releasing.md
      - CONTRIBUTING.md
