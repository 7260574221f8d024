version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    versioning-strategy: increase
    groups:
      # These must have one version, and the build patches them: see docs/dependencies.md.
      slidev:
        patterns: ["@slidev/*"]
      minor:
        exclude-patterns: ["@slidev/*"]
        update-types: [minor, patch]
    ignore:
      # Follows the Node version of .nvmrc.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
