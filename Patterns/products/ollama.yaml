product: ollama
images: [ollama/ollama]
image-names: [ollama]
repository: https://github.com/ollama/ollama
data:
  - {path: /root/.ollama}
rules:
  - match: 'Listening on {} (version {})'
    role: ready
  - match: 'model requires more system memory ({needed}) than is available ('
    class: out-of-memory
    object: '{needed}'
    meaning: The model does not fit into memory.
    usual-fix: true
    fix: Use a smaller model or quantisation, or raise the memory limit to more than {needed}.
    source: seen in public reports
    examples:
      match:
        - |
          ollama-1  | model requires more system memory (8.4 GiB) than is available (3.9 GiB)
  - match: 'model "{name}" not found, try pulling it first'
    class: file-missing
    object: '{name}'
    meaning: The model is not in the volume.
    fix: Run ollama pull in the container, and keep /root/.ollama on a volume.
    source: ollama/ollama server/routes.go @v0.33.0-rc2
  - match: 'llama-server process has terminated:'
    class: out-of-memory
    meaning: The model process exited, usually because of insufficient memory or an incompatible driver.
    fix: Use a smaller model or context; check free memory and the GPU driver.
    source: ollama/ollama llm/llama_server.go @v0.33.0-rc2
  - match: 'llama-server reported out-of-memory during startup: {message}'
    class: out-of-memory
    meaning: The model does not fit in the memory of the GPU or the machine.
    fix: Use a smaller or more quantized model, or a smaller context.
    source: ollama/ollama llm/llama_server.go @v0.33.0-rc2
  - match: 'timed out waiting for llama-server to start'
    class: limit-reached
    object: OLLAMA_LOAD_TIMEOUT
    meaning: Loading took too long, as from a slow disk.
    fix: Raise OLLAMA_LOAD_TIMEOUT.
    raises: OLLAMA_LOAD_TIMEOUT
    source: ollama/ollama llm/llama_server.go @v0.33.0-rc2
  - match: 'server busy, please try again.  maximum pending requests exceeded'
    class: limit-reached
    object: OLLAMA_MAX_QUEUE
    meaning: The request queue is full.
    fix: Raise OLLAMA_MAX_QUEUE, or send fewer requests at once.
    raises: OLLAMA_MAX_QUEUE
    source: ollama/ollama server/sched.go @v0.33.0-rc2
  - match: 'could not create directory {cause}'
    class: path-not-permitted
    object: /root/.ollama
    meaning: The folder .ollama does not exist in the home folder and cannot be made there.
    fix: 'With user: set, point HOME to a folder that this user may write, and mount the volume at .ollama below it. With read_only: true, mount a volume at /root/.ollama.'
    source: ollama/ollama cmd/cmd.go @v0.33.0-rc2
  - match: "Couldn't find '{}'. Generating new private key."
    role: noise
    meaning: Normal at the first start.
  - match: 'no compatible GPUs were discovered'
    role: noise
    meaning: Ollama runs on the CPU, which works but is slow.
