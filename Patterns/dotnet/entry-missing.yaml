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
