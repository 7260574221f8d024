# Publishes the deck once `npm test` passes, if Pages is enabled: Settings > Pages > Source > GitHub Actions.
# The site has no private cue, but a public repository shows them in its sources: see docs/orateurs/publier.md.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  # To read whether there is a site, and its URL.
  pages: read

concurrency:
  group: pages
  # A running deployment finishes; the next one waits.
  cancel-in-progress: false

jobs:
  # Publishing does not wait for it: its lint and browser tests expect the deck's own layers, layouts and styles.
  test:
    uses: ./.github/workflows/test.yml

  site:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      enabled: ${{ steps.ask.outputs.enabled }}
    steps:
      - name: Ask whether Pages is enabled
        id: ask
        env:
          GH_TOKEN: ${{ github.token }}
        # Only a 404 means that it is not. Any other error fails, so that a site never goes stale unnoticed.
        run: |
          if answer=$(gh api "repos/$GITHUB_REPOSITORY/pages" 2>&1); then
            echo "enabled=true" >> "$GITHUB_OUTPUT"
          elif [[ $answer == *"HTTP 404"* ]]; then
            echo "::notice::Pages is not enabled in this repository, so nothing is published."
          else
            echo "$answer" >&2
            exit 1
          fi

  build:
    needs: site
    if: needs.site.outputs.enabled == 'true'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - run: npm test
      # Every click of the talk that `npm test` has built.
      - run: npm run test:built -- tests/editorial/talk.test.ts
      - uses: actions/configure-pages@v6
        id: pages
      - run: npm run build -- --with-pdfs --base "${BASE_PATH%/}/"
        env:
          # Empty at the root of a domain, else a path such as /deck.
          BASE_PATH: ${{ steps.pages.outputs.base_path }}
          # Public URL: links and QR codes begin with it.
          DECK_URL: ${{ steps.pages.outputs.base_url }}
      - run: npm run test:published
        env:
          DECK_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
