product: aspnetcore
title: ASP.NET Core
images: [mcr.microsoft.com/dotnet/aspnet]
rules:
  - match: 'Unable to configure HTTPS endpoint. No server certificate was specified, and the default developer certificate could not be found or is out of date.'
    class: tls
    object: ASPNETCORE_Kestrel__Certificates__Default__Path
    meaning: HTTPS is configured, but the container has no certificate.
    fix: Mount a pfx file and set its path and password. Behind a proxy that handles TLS, use plain http inside (ASPNETCORE_HTTP_PORTS).
    source: dotnet/aspnetcore src/Servers/Kestrel/Core/src/CoreStrings.resx @011a01228b95
  - match: 'The provided key file is missing or invalid.'
    class: tls
    meaning: The private key cannot be read.
    fix: Check the path, format and password of the key file, and that the user of the container (1654 for the user app) may read it.
    source: dotnet/aspnetcore src/Servers/Kestrel/Core/src/CoreStrings.resx @011a01228b95
  - match: "The endpoint {name} is missing the required 'Url' parameter."
    class: setting-missing
    object: Kestrel:Endpoints:{name}:Url
    meaning: The endpoint has no address.
    fix: Set Kestrel:Endpoints:{name}:Url.
    source: dotnet/aspnetcore src/Servers/Kestrel/Core/src/CoreStrings.resx @011a01228b95
  - match: 'Failed to bind to address {address}: address already in use'
    class: port-taken
    object: '{address}'
    meaning: '{address} is already in use.'
    fix: Change ASPNETCORE_HTTP_PORTS or stop the other process.
    source: seen in public reports
  - match: 'You must install or update .NET to run this application.'
    class: protocol-mismatch
    meaning: The runtime in the image is older than the build, or lacks ASP.NET.
    fix: Use the aspnet image of the version that the application targets.
    source: seen in public reports
  - match: "Couldn't find a valid ICU package installed on the system."
    class: module-missing
    object: DOTNET_SYSTEM_GLOBALIZATION_INVARIANT
    meaning: The slim image has no culture data.
    fix: Install icu-libs, or set DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1.
    source: seen in public reports
  - match: 'A network-related or instance-specific error occurred while establishing a connection to SQL Server'
    class: connection-refused
    meaning: SQL Server cannot be found or is still starting.
    fix: Use the service name of SQL Server with ,1433 in the connection string, and wait for it with a health check.
    source: seen in public reports
  - match: "Access to the path '{path}' is denied"
    class: path-not-permitted
    object: '{path}'
    meaning: The folder belongs to another user.
    fix: Check that the user of the container (1654 for the user app) may use {path}, and that its mount is not read-only.
    source: dotnet/runtime
  - match: 'No XML encryptor configured. Key {} may be persisted to storage in unencrypted form.'
    role: noise
    meaning: Normal on Linux.
  - match: "Storing keys in a directory '{}' that may not be persisted outside of the container."
    role: noise
    meaning: Login sessions are lost when the container is removed; mount the folder to keep them.
  - match: 'Failed to determine the https port for redirect.'
    role: noise
    meaning: Only http is served.
  - match: 'Detected a TLS handshake to an endpoint that does not have TLS enabled.'
    role: noise
    meaning: One client used https on a plain port; the server is healthy.
