title: The collection calls OpenAI, not Azure
explanation: >-
  The module for OpenAI calls Azure only if the collection has resourceName and deploymentId.
  Without them it asks for a key for OpenAI, and ignores the one for Azure.
class: setting-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/module/api-key-missing, decisive: true}
  - {finding: compose/weaviate/for-error/azure-key, counts: 2}
requires:
  - [weaviate/module/api-key-missing]
  - [compose/weaviate/for-error/azure-key]
explains: [weaviate/api/request-failed, weaviate/client/*, weaviate/module/*]
afterwards: Objects that were rejected during the fault are not stored. Import them again.
remedy:
  title: Configure the collection for Azure
  danger: Do not put the key for Azure into OPENAI_APIKEY, which would send it to OpenAI.
  steps:
    - do: >-
        Give the collection's module the resourceName and deploymentId of your Azure deployment. If
        OpenAI was meant, set OPENAI_APIKEY on Weaviate to a key from OpenAI
source: a live server, 1.32.5; weaviate/weaviate issue 4649
