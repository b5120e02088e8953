# Builds a release from a tag such as v1.2.3. Nothing becomes public by itself: the libraries wait in the Central Portal, and the package in a
# draft release. docs/internals/releasing.md lists the steps and the secrets.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

concurrency:
  group: release

jobs:
  version:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      - name: Does the tag name the version?
        run: |
          version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
          if [ "v$version" != "$GITHUB_REF_NAME" ] || [[ $version == *-SNAPSHOT ]]; then
            echo "the tag is not that of a release: tag=$GITHUB_REF_NAME, version=$version; set the version in all POMs, and tag that commit"
            exit 1
          fi

  tests:
    needs: version
    uses: ./.github/workflows/full.yml

  release:
    needs: tests
    runs-on: ubuntu-latest
    timeout-minutes: 30
    environment: release
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # No cache: a release is built only from what Maven Central serves.
      - uses: ./.github/actions/java
        with:
          cache: ''
      - name: Build twice, and compare the bytes
        run: .ci/reproduce "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - name: Sign the libraries and upload them
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
        run: >
          mvn -B -ntp -T1 -s .ci/central-settings.xml -Prelease "-Drelease.url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          -Dgpg.signer=bc -DskipTests deploy
      - name: Draft the release with the package
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes target/release/balsa-*.tar.gz target/release/SHA256SUMS
