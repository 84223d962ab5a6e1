product: azurite
images: [mcr.microsoft.com/azure-storage/azurite]
repository: https://github.com/Azure/Azurite
data:
  - {path: /data}
rules:
  - role: ready
    match:
      - 'Azurite Blob service is successfully listening at'
      - 'Azurite Table service is successfully listening at'
  - match: 'The API version {version} is not supported by Azurite.'
    class: protocol-mismatch
    object: '{version}'
    meaning: The client library is newer than this Azurite.
    fix: Pull the newest image, or make the client request an API version that this Azurite supports.
    source: Azure/Azurite src/blob/errors/StorageErrorFactory.ts @9074bea3
    examples:
      match:
        - |
          azurite-1  | The API version 2025-11-05 is not supported by Azurite.
          azurite-1 exited with code 1
  - match: 'Azurite {} service is successfully listening at http://127.0.0.1:{port}'
    class: listens-elsewhere
    object: '--blobHost'
    meaning: It answers only inside its own container, because the command has no host options.
    usual-fix: true
    fix: Add --blobHost 0.0.0.0 --queueHost 0.0.0.0 --tableHost 0.0.0.0 to the command.
    source: Azure/Azurite src/azurite.ts @9074bea3
  - match: 'Exit due to unhandled error: {cause}'
    class: path-not-permitted
    meaning: It cannot start; the rest of the line says why.
    fix: Check that its data folder can be written and that nothing else has its ports.
    source: Azure/Azurite src/azurite.ts @9074bea3
  - match: 'Server failed to authenticate the request. Make sure the value of the Authorization header is formed correctly including the signature.'
    class: wrong-credentials
    object: AccountKey
    meaning: A client uses another account name or key.
    fix: Configure the client with the storage account's name and key; Azurite uses devstoreaccount1 and its well-known key.
    source: Azure/Azurite src/blob/errors/StorageErrorFactory.ts @9074bea3
    examples:
      match:
        - |
          azurite-1  | Server failed to authenticate the request. Make sure the value of the Authorization header is formed correctly including the signature.
