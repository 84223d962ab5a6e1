product: aspnetcore
images: [mcr.microsoft.com/dotnet/aspnet]
ready:
  - 'Now listening on: http'
  - 'Application started. Press Ctrl+C to shut down.'
refuses:
  - says: 'Unable to configure HTTPS endpoint. No server certificate was specified, and the default developer certificate could not be found or is out of date.'
    class: tls
    object: ASPNETCORE_Kestrel__Certificates__Default__Path
    means: https is asked for, but no certificate is in the container.
    fix: Mount a pfx file and set its path and password. Behind a proxy that handles TLS, use plain http inside (ASPNETCORE_HTTP_PORTS).
    source: dotnet/aspnetcore src/Servers/Kestrel/Core/src/CoreStrings.resx @011a01228b95
  - says: 'The provided key file is missing or invalid.'
    class: tls
    means: The private key cannot be read.
    fix: Check the path, format and password of the key file, and that the user of the container (1654 for the user app) may read it.
    source: dotnet/aspnetcore src/Servers/Kestrel/Core/src/CoreStrings.resx @011a01228b95
  - says: "The endpoint {name} is missing the required 'Url' parameter."
    class: setting-missing
    object: Kestrel:Endpoints:{name}:Url
    means: The endpoint has no address.
    fix: Set Kestrel:Endpoints:{name}:Url.
    source: dotnet/aspnetcore src/Servers/Kestrel/Core/src/CoreStrings.resx @011a01228b95
  - says: 'Failed to bind to address {address}: address already in use'
    class: port-taken
    object: '{address}'
    means: '{address} is already in use.'
    fix: Change ASPNETCORE_HTTP_PORTS or stop the other process.
    source: seen in public reports
  - says: 'You must install or update .NET to run this application.'
    class: protocol-mismatch
    means: The runtime in the image is older than the build, or lacks ASP.NET.
    fix: Use the aspnet image of the version that the application targets.
    source: seen in public reports
  - says: "Couldn't find a valid ICU package installed on the system."
    class: module-missing
    object: DOTNET_SYSTEM_GLOBALIZATION_INVARIANT
    means: The slim image has no culture data.
    fix: Install icu-libs, or set DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1.
    source: seen in public reports
  - says: 'A network-related or instance-specific error occurred while establishing a connection to SQL Server'
    class: connection-refused
    means: SQL Server is not found or still starts.
    fix: Use the service name of SQL Server with ,1433 in the connection string, and wait for it with a health check.
    source: seen in public reports
  - says: "Access to the path '{path}' is denied"
    class: path-not-permitted
    object: '{path}'
    means: The folder belongs to another user.
    fix: Check that the user of the container (1654 for the user app) may use {path}, and that its mount is not read-only.
    source: dotnet/runtime
harmless:
  - says: 'No XML encryptor configured. Key {} may be persisted to storage in unencrypted form.'
    why: Normal on Linux.
  - says: "Storing keys in a directory '{}' that may not be persisted outside of the container."
    why: Logins end with the container; mount the folder to keep them.
  - says: 'Failed to determine the https port for redirect.'
    why: Only http is served.
  - says: 'Detected a TLS handshake to an endpoint that does not have TLS enabled.'
    why: One client used https on a plain port; the server is well.
