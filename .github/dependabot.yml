version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/live/sensors]
    schedule:
      interval: weekly
    groups:
      maven:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directories: [/, /web, /site, /examples/slack, /examples/live/document]
    schedule:
      interval: weekly
    groups:
      npm:
        update-types: [minor, patch]
  - package-ecosystem: docker
    directories: [/deploy/image]
    schedule:
      interval: weekly
    groups:
      docker:
        update-types: [minor, patch]
  - package-ecosystem: docker-compose
    directories: [/deploy/compose]
    schedule:
      interval: weekly
    groups:
      docker-compose:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: weekly
    groups:
      github-actions:
        update-types: [minor, patch]
