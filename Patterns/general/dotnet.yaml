rules:
  - id: dotnet/assembly-missing
    title: 'A .NET assembly is missing'
    severity: error
    match:
      - 'Could not load file or assembly ''{module}'''
    source: 'dotnet/aspnetcore and dotnet/runtime'
    examples:
      match:
        - 'System.IO.FileNotFoundException: Could not load file or assembly ''Npgsql, Version=8.0.0.0'''
      no-match:
        - '      Hosting environment: Production'

  - id: dotnet/entry-missing
    title: 'The application or its .NET runtime is missing'
    severity: error
    match:
      - 'The application ''{file}'' does not exist'
      - 'Could not execute because the specified command or file was not found'
      - 'You must install or update .NET to run this application'
    source: 'dotnet/aspnetcore and dotnet/runtime'
    examples:
      match:
        - 'The application ''Shop.dll'' does not exist.'
        - 'Could not execute because the specified command or file was not found.'
        - 'You must install or update .NET to run this application.'
      no-match:
        - '      Hosting environment: Production'

  - id: dotnet/icu-missing
    title: 'The image has no ICU library, which .NET needs'
    severity: error
    match:
      - 'Couldn''t find a valid ICU package installed'
    source: 'dotnet/aspnetcore and dotnet/runtime'
    examples:
      match:
        - 'Process terminated. Couldn''t find a valid ICU package installed on the system.'
      no-match:
        - '      Hosting environment: Production'

  - id: dotnet/out-of-memory
    title: 'A .NET program ran out of memory'
    severity: error
    match:
      - 'System.OutOfMemoryException'
      - 'GC heap initialization failed'
      - match: 'Failed to create CoreCLR, HRESULT: 0x80070008'
        class: kernel-setting
    also: [dotnet/uncaught]
    source: 'dotnet/aspnetcore and dotnet/runtime'
    examples:
      match:
        - 'Unhandled exception. System.OutOfMemoryException: Exception of type ''System.OutOfMemoryException'' was thrown.'
        - 'GC heap initialization failed with error 0x8007000E'
        - 'Failed to create CoreCLR, HRESULT: 0x80070008'
      no-match:
        - '      Hosting environment: Production'

  - id: dotnet/uncaught
    title: 'A .NET program failed with an exception'
    severity: neutral
    match:
      - 'Unhandled exception. {exception:word}'
    source: 'dotnet/aspnetcore and dotnet/runtime'
    examples:
      match:
        - 'Unhandled exception. System.InvalidOperationException: No connection string'
      no-match:
        - '      Hosting environment: Production'
