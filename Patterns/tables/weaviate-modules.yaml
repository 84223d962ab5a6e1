# Weaviate's modules that need something beside the server.
#   name        as ENABLE_MODULES names it
#   variables   say where its service or its storage is; one of them must be set
#   image       a part of the name of its service's published images; a module without it needs storage
#   port        where that service listens, if not on 8080
#   wait        the switch that lets a node start without the service
- name: text2vec-transformers
  variables: [TRANSFORMERS_INFERENCE_API, TRANSFORMERS_PASSAGE_INFERENCE_API]
  image: transformers-inference
  wait: TRANSFORMERS_WAIT_FOR_STARTUP
- name: text2vec-contextionary
  variables: [CONTEXTIONARY_URL]
  image: contextionary
  port: 9999
- name: text2vec-gpt4all
  variables: [GPT4ALL_INFERENCE_API]
  image: gpt4all
  wait: GPT4ALL_WAIT_FOR_STARTUP
- name: text2vec-model2vec
  variables: [MODEL2VEC_INFERENCE_API]
  image: model2vec
  wait: MODEL2VEC_WAIT_FOR_STARTUP
- name: multi2vec-clip
  variables: [CLIP_INFERENCE_API]
  image: multi2vec-clip
  wait: CLIP_WAIT_FOR_STARTUP
- name: multi2vec-bind
  variables: [BIND_INFERENCE_API]
  image: multi2vec-bind
- name: img2vec-neural
  variables: [IMAGE_INFERENCE_API]
  image: img2vec
- name: qna-transformers
  variables: [QNA_INFERENCE_API]
  image: qna-transformers
  wait: QNA_WAIT_FOR_STARTUP
- name: ner-transformers
  variables: [NER_INFERENCE_API]
  image: ner-transformers
  wait: NER_WAIT_FOR_STARTUP
- name: sum-transformers
  variables: [SUM_INFERENCE_API]
  image: sum-transformers
  wait: SUM_WAIT_FOR_STARTUP
- name: reranker-transformers
  variables: [RERANKER_INFERENCE_API]
  image: reranker-transformers
  wait: RERANKER_WAIT_FOR_STARTUP
- name: text-spellcheck
  variables: [SPELLCHECK_INFERENCE_API]
  image: spellcheck
- name: backup-s3
  variables: [BACKUP_S3_BUCKET]
- name: backup-gcs
  variables: [BACKUP_GCS_BUCKET]
- name: backup-azure
  variables: [BACKUP_AZURE_CONTAINER]
- name: backup-filesystem
  variables: [BACKUP_FILESYSTEM_PATH]
