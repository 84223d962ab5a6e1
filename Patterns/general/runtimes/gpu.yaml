# GPUs and machine learning libraries inside a container.
rules:
  - match:
      - 'Found no NVIDIA driver on your system'
      - 'no CUDA-capable device is detected'
      - 'No CUDA GPUs are available'
      - 'NVML Shared Library Not Found'
      - 'libcuda.so{}: cannot open shared object file: No such file or directory'
      - 'libnvidia-{}: cannot open shared object file: No such file or directory'
      - 'Torch is not able to use GPU'
      - 'torch.cuda.is_available() is False'
    class: device-missing
    usual-fix: true
    title: The container has no access to an NVIDIA GPU
    meaning: >-
      The GPU and its driver libraries come from the host, and only when the container requests them. They are not
      available during a build.
    fix: >-
      Check that `nvidia-smi` works on the host and that the NVIDIA Container Toolkit is installed. Then start the
      container with `--gpus all`, or with gpus: all in the compose file.
    examples:
      match:
        - 'RuntimeError: Found no NVIDIA driver on your system.'

  - match:
      - 'CUDA driver version is insufficient for CUDA runtime version'
      - 'The NVIDIA driver on your system is too old'
      - 'forward compatibility was attempted on non supported HW'
    class: device-missing
    title: The NVIDIA driver is too old for the image's CUDA
    meaning: The host's driver limits the CUDA version. A container without GPU access can report the same error.
    fix: >-
      Check that the container requests the GPU. Then upgrade the host's driver, or use an image whose CUDA version is
      at most the one that `nvidia-smi` shows.
    examples:
      match:
        - 'RuntimeError: CUDA error: CUDA driver version is insufficient for CUDA runtime version'

  - match: 'Failed to initialize NVML: Driver/library version mismatch'
    class: device-missing
    title: The NVIDIA driver and its library have different versions
    meaning: >-
      The host's driver was updated while the old kernel module stayed loaded, or the image contains its own driver.
    fix: Reboot the host. If `nvidia-smi` fails only in the container, remove the driver packages from the image.
    examples:
      match:
        - 'Failed to initialize NVML: Driver/library version mismatch'

  - match: 'Failed to initialize NVML: Unknown Error'
    class: device-missing
    title: The container has lost access to the GPU
    meaning: A systemd reload on the host can remove the GPU from the cgroup of a running container.
    fix: >-
      Restart the container. To prevent it, request the GPU through CDI, or also list the /dev/nvidia devices under
      devices.
    examples:
      match:
        - 'Failed to initialize NVML: Unknown Error'

  - match:
      - 'CUDA out of memory'
      - 'OutOfMemoryError: CUDA out of memory'
      - 'cudaMalloc failed'
      - 'CUDA error: out of memory'
      - 'CUBLAS_STATUS_ALLOC_FAILED'
    class: out-of-memory
    title: The GPU has run out of memory
    meaning: >-
      The model and its batch do not fit into the GPU's own memory. The container's memory limit has no effect on that.
    fix: >-
      Use a smaller batch size, a shorter context or a smaller model. `nvidia-smi` shows whether other processes use the
      GPU.
    examples:
      match:
        - 'torch.OutOfMemoryError: CUDA out of memory. Tried to allocate 2.00 GiB.'

  - match: 'Torch not compiled with CUDA enabled'
    class: module-missing
    title: The installed PyTorch has no CUDA support
    meaning: The image has the CPU build of PyTorch.
    fix: Install a CUDA build of torch in the image, or select the device "cpu" in the code.
    examples:
      match:
        - 'AssertionError: Torch not compiled with CUDA enabled'

  - match: 'operator torchvision::nms does not exist'
    class: module-missing
    title: torch and torchvision have incompatible versions
    meaning: Each torchvision release works with one torch release and build.
    fix: Install both in one pip command from the same index, and rebuild the image.
    examples:
      match:
        - 'RuntimeError: operator torchvision::nms does not exist'

  - match:
      - 'libcudnn{}: cannot open shared object file: No such file or directory'
      - 'libcublas{}: cannot open shared object file: No such file or directory'
      - 'libcudart{}: cannot open shared object file: No such file or directory'
    class: module-missing
    title: The image lacks a CUDA library
    meaning: >-
      The host provides only the driver. CUDA and cuDNN must be in the image, in the major version of the file name.
    fix: >-
      Use a cudnn-runtime tag of nvidia/cuda with that version. If pip installed the library, add its folder to
      LD_LIBRARY_PATH.
    examples:
      match:
        - 'ImportError: libcudnn.so.8: cannot open shared object file: No such file or directory'

  - match:
      - 'dataloader''s workers are out of shared memory'
      - 'unable to write to file </torch_'
    class: limit-reached
    title: PyTorch has run out of shared memory
    meaning: Workers exchange data through /dev/shm, which has 64 MB in a container by default.
    fix: 'Set shm_size: 2gb for the service, or pass `--shm-size=2g` to docker run.'
    examples:
      match:
        - 'RuntimeError: unable to write to file </torch_18_1954506624>'

  - match:
      - 'EOFError: Ran out of input'
      - 'pickle data was truncated'
      - 'invalid load key'
      - 'Error while deserializing header'
      - 'PytorchStreamReader failed reading zip archive'
      - 'Protobuf parsing failed'
    class: data-damaged
    title: A model or pickle file is incomplete
    meaning: The download or write was interrupted, or the file is only a Git LFS pointer.
    fix: >-
      Compare its size with the original. Download it again, run `git lfs pull` before the build, or restore it from a
      backup.
    replaces-data: true
    examples:
      match:
        - '_pickle.UnpicklingError: invalid load key, ''v''.'
      no-match:
        - 'EOFError: Ran out of input: No space left on device'

  - match: 'Cannot access gated repo'
    class: refused-by-policy
    title: The model requires an approved Hugging Face account
    meaning: Its files are available only after you accept its terms.
    fix: Request access on the model's page, and set HF_TOKEN to a token of that account.
    examples:
      match:
        - 'OSError: Cannot access gated repo for url https://huggingface.co/example/model/resolve/main/config.json.'

  - match:
      - 'No VA display found for device'
      - 'Failed to initialise VAAPI connection'
    class: device-missing
    title: Hardware video acceleration is not available
    meaning: The container lacks the render device, the permission to use it, or its driver.
    fix: >-
      Add /dev/dri under devices, and the id of the host's render group under group_add. Then test it with `vainfo` in
      the container.
    examples:
      match:
        - '[AVHWDeviceContext @ 0x55] Failed to initialise VAAPI connection: -1 (unknown libva error).'

  - match: 'no kernel image is available for execution on the device'
    class: wrong-platform
    title: The installed CUDA build does not support this GPU
    meaning: The library was not compiled for the GPU's compute capability.
    fix: >-
      Install a build of the library, such as PyTorch, for a CUDA version that supports this GPU. New cards need a newer
      build, and old cards an older one.
    examples:
      match:
        - 'RuntimeError: CUDA error: no kernel image is available for execution on the device'
