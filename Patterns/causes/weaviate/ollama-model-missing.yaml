title: Ollama lacks the collection's model
explanation: >-
  Ollama does not download a model on request. Without a volume at /root/.ollama, pulled models are
  lost when its container is recreated.
class: module-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/request/ollama-model-missing, decisive: true}
  - {finding: weaviate/api/module-endpoint, counts: 0}
requires:
  - weaviate/request/ollama-model-missing
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/module/*
remedy:
  title: Pull the model in Ollama
  steps:
    - do: Pull {found.model}
      command: '{peer.exec} ollama pull {found.model}'
      otherwise:
        - do: Run ollama pull with the model that the error names, where Ollama runs
source: see the sources of its signatures and checks
