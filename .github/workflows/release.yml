# The tag names the release and the image. The wheel's version is the commit's time (tools/version.py).
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  wheel:
    name: Build and start the wheel
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version

      # It has no compiled code, so one wheel suits every system.
      - name: Build
        run: |
          python3 -m venv "$RUNNER_TEMP/venv"
          "$RUNNER_TEMP/venv/bin/pip" wheel --no-deps --wheel-dir dist .

      - name: Install it, and open a lab
        run: |
          "$RUNNER_TEMP/venv/bin/pip" install dist/*.whl "$(grep '^websockets==' requirements-dev.txt)"
          (cd "$RUNNER_TEMP" && exec venv/bin/clusterlab up) &
          trap 'kill $!' EXIT
          "$RUNNER_TEMP/venv/bin/python" -m tools.smoke http://localhost:8000

      - uses: actions/upload-artifact@v7
        with:
          name: wheel
          path: dist/*.whl
          if-no-files-found: error

  image:
    name: Build and start the image for ${{ matrix.arch }}
    strategy:
      matrix:
        include:
          - {arch: amd64, runner: ubuntu-24.04}
          - {arch: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 40
    env:
      APP_IMAGE: clusterlab:${{ matrix.arch }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      # The label links the package to this repository.
      - run: docker build --tag "$APP_IMAGE" --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .

      - run: .github/check-image

      - run: docker save --output ${{ matrix.arch }}.tar "$APP_IMAGE"

      - uses: actions/upload-artifact@v7
        with:
          name: image-${{ matrix.arch }}
          path: ${{ matrix.arch }}.tar
          retention-days: 1

  publish:
    name: Publish what was tested
    needs: [wheel, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true

      - name: Push the image
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}:$GITHUB_REF_NAME"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for arch in amd64 arm64; do
            docker load --input "$arch.tar"
            docker tag "clusterlab:$arch" "$image-$arch"
            docker push "$image-$arch"
          done
          docker buildx imagetools create --tag "$image" "$image-amd64" "$image-arm64"

      # A tag that was created on the Releases page already has a release.
      - name: Attach the wheel to the release
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" ./*.whl --clobber
          else
            gh release create "$GITHUB_REF_NAME" ./*.whl --verify-tag --generate-notes
          fi
