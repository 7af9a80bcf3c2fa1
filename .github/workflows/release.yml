name: release

on:
  workflow_dispatch:

permissions: {}

concurrency:
  group: release

jobs:
  release:
    name: release
    permissions:
      contents: write # to push the tag
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # Ubuntu's AppArmor profile keeps bubblewrap from making user namespaces.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run --full
      - run: npm run verify:deploy
      - run: npm run release
      # Without --force, so a published tag never moves.
      - run: gh auth setup-git && git push origin --tags
        env:
          GH_TOKEN: ${{ github.token }}

  # A job of its own, so that no test or install script runs beside its tokens.
  publish:
    name: publish
    needs: release
    permissions:
      contents: write # to create the release
      packages: write # to push the image
      id-token: write # to sign the attestations
      attestations: write # to store them
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Build the image and the tarball
        run: |
          docker build --tag quorum --label "org.opencontainers.image.revision=$GITHUB_SHA" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          version=$(npm pkg get version | tr -d '"')
          docker build --target tarball --output release \
            --build-arg "IMAGE=ghcr.io/${GITHUB_REPOSITORY,,}:$version" .
      - name: Name a second tarball after its owner
        run: node scripts/scope-package.js "$GITHUB_REPOSITORY" release/*.tgz >scoped-tarball
      - name: Run the demo in the image, as a worker runs
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          docker run --rm --read-only --volume /tmp --cap-drop ALL \
            --security-opt no-new-privileges=true --security-opt seccomp=unconfined \
            --security-opt apparmor=unconfined --security-opt systempaths=unconfined \
            --entrypoint sh quorum -c 'quorum doctor --for run && quorum demo'
      - name: Write the SBOMs
        run: |
          npm sbom --package-lock-only --omit dev --sbom-format spdx >release/tarball.spdx.json
          docker save --output image.tar quorum
          go run github.com/anchore/syft/cmd/syft@v1.44.0 scan docker-archive:image.tar \
            --source-name quorum --output spdx-json=release/image.spdx.json
        env:
          GOTOOLCHAIN: auto
      - name: Push the image and create the release
        id: push
        run: |
          version=$(npm pkg get version | tr -d '"')
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker tag quorum "$image:$version"
          docker push "$image:$version"
          pushed=$(docker inspect --format '{{join .RepoDigests "\n"}}' quorum | grep -F "$image@")
          printf 'image=%s\ndigest=%s\n' "$image" "${pushed#*@}" >>"$GITHUB_OUTPUT"
          gh release create "v$version" release/* --verify-tag --notes "Image: \`$pushed\`"
        env:
          GH_TOKEN: ${{ github.token }}
      - name: Attest the image's provenance
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.push.outputs.image }}
          subject-digest: ${{ steps.push.outputs.digest }}
      - name: Attest the image's SBOM
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.push.outputs.image }}
          subject-digest: ${{ steps.push.outputs.digest }}
          sbom-path: release/image.spdx.json
      - name: Attest the tarball's provenance
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: release/*.tgz
      - name: Attest the tarball's SBOM
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: release/*.tgz
          sbom-path: release/tarball.spdx.json
      - name: Publish it on npm, if the repository has a token
        run: |
          [ -n "$NPM_TOKEN" ] || { echo "There is no secret NPM_TOKEN." && exit; }
          echo "//registry.npmjs.org/:_authToken=\${NPM_TOKEN}" >"$RUNNER_TEMP/npmrc"
          npm publish --userconfig "$RUNNER_TEMP/npmrc" "$(cat scoped-tarball)"
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
