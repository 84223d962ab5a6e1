product: vllm
images: [vllm/vllm-openai, rocm/vllm]
repository: https://github.com/vllm-project/vllm
data:
  - {path: /root/.cache/huggingface}
rules:
  - match: 'No available memory for the cache blocks'
    class: out-of-memory
    any-program: true
    object: '--gpu-memory-utilization'
    meaning: After the model is loaded, no GPU memory is left for the cache.
    fix: Stop other programs on the GPU, raise --gpu-memory-utilization, or use a smaller model.
    source: seen in public reports
    examples:
      match:
        - |
          vllm-1  | ValueError: No available memory for the cache blocks.
          vllm-1 exited with code 1
  - match: 'is larger than the maximum number of tokens that can be stored in KV cache'
    class: out-of-memory
    object: '--max-model-len'
    meaning: The model's maximum context length does not fit in GPU memory.
    fix: Add --max-model-len 8192 to command:.
    source: seen in public reports
  - match: 'You are trying to access a gated repo'
    class: wrong-credentials
    object: HF_TOKEN
    meaning: The model is available only to users who have accepted its terms.
    fix: Accept the terms on the page of the model and set HF_TOKEN.
    source: seen in public reports
  - match: 'torch.OutOfMemoryError: CUDA out of memory'
    class: out-of-memory
    object: GPU
    meaning: The model does not fit into the memory of the GPU.
    fix: Use a smaller or quantised model, or more GPUs with --tensor-parallel-size.
    source: seen in public reports
    examples:
      match:
        - |
          vllm-1  | torch.OutOfMemoryError: CUDA out of memory
          vllm-1 exited with code 1
