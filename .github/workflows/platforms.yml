# Speakers present from any laptop: there, the deck must install, start, build and export.
name: Platforms

# macOS minutes are expensive, so only a change to the installation or the build starts these jobs.
on:
  push:
    branches: [main]
    paths: [package.json, package-lock.json, .npmrc, vite.config.ts, "scripts/**", .github/workflows/platforms.yml]
  pull_request:
    paths: [package.json, package-lock.json, .npmrc, vite.config.ts, "scripts/**", .github/workflows/platforms.yml]
  workflow_dispatch:

concurrency:
  group: platforms-${{ github.ref }}
  cancel-in-progress: true

permissions:
  contents: read

jobs:
  export:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest, ubuntu-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    defaults:
      run:
        # Windows PowerShell 5.1, which Windows comes with.
        shell: ${{ matrix.os == 'windows-latest' && 'powershell' || 'bash' }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - name: npm start
        shell: bash
        run: |
          npm start &
          curl --fail --silent --retry 120 --retry-delay 5 --retry-all-errors http://localhost:3030/presenter/1 > /dev/null
      - run: ${{ matrix.os == 'windows-latest' && 'npm.cmd' || 'npm' }} run build -- --base=/talk/ --url=example.org/talk
      # Uses the runner's own Chrome, as it would use a speaker's.
      - run: npm run export
