name: Bug report
description: Report incorrect behavior. Report vulnerabilities privately, as SECURITY.md describes.
labels: [bug]
body:
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `kodama --version`. For the web app, also name the browser.
    validations:
      required: true
  - type: dropdown
    id: installation
    attributes:
      label: Installation
      options: [Debian package, Docker, Docker Compose, Kubernetes, Archive, Source checkout]
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce
      description: Include the expected and the actual result.
    validations:
      required: true
  - type: textarea
    id: logs
    attributes:
      label: Logs and settings
      description: Remove passwords, tokens and personal data.
      render: text
