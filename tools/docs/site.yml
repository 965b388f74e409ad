# Zensical's configuration. scripts/docs.py adds the navigation, which it reads from docs/README.md.
site_name: Aether Gateway
site_description: A durable, authorised messaging gateway for AI agents.
docs_dir: pages
use_directory_urls: false
theme:
  font: false # With this and its own copy of Mermaid, the site loads nothing from other hosts.
  features: [navigation.tabs, navigation.footer, content.code.copy, content.tabs.link, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}
extra_javascript: [mermaid.tiny.js]
extra_css: [site.css]
markdown_extensions:
  - tables
  - toc:
      permalink: true
      toc_depth: 3
      slugify: {object: pymdownx.slugs.slugify, kwds: {case: lower}} # the same anchors as on GitHub
  - pymdownx.highlight
  - pymdownx.tabbed: {alternate_style: true}
  - pymdownx.superfences:
      custom_fences:
        - {name: mermaid, class: mermaid, format: pymdownx.superfences.fence_code_format}
plugins:
  - search
  - mkdocstrings:
      handlers:
        python:
          paths: [../../sdk/python/src]
          options:
            filters: ["!^_"]
            inherited_members: true
            show_if_no_docstring: true
            show_source: false
            separate_signature: true
            show_signature_annotations: true
            docstring_section_style: list
            docstring_options: {warnings: false}
