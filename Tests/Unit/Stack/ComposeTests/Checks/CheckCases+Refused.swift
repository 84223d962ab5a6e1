extension CheckCase {
  /// What compose refuses, and what the engine refuses of it.
  static let refused: [CheckCase] = text + forms + names + settings

  private static let text: [CheckCase] = [
    CheckCase(
      rule: "file-unreadable", fires: services("a: [x"), isSilent: services("a: {image: x}")),
    CheckCase(
      rule: "key-twice", fires: services("a: {image: x, image: y}"),
      isSilent: services("a: {image: x}", "b: {image: y}")),
    CheckCase(
      rule: "key-unknown", fires: services("a: {image: x, enviroment: {A: b}}"),
      isSilent: services("a: {image: x, x-enviroment: {A: b}}")),
    CheckCase(
      rule: "key-unknown", fires: services("a: {image: x}", top: "web: {image: y}"),
      isSilent: services("a: {image: x}", top: "x-web: {image: y}")),
    CheckCase(
      rule: "key-unknown", fires: services("a: {image: x, deploy: {resources: {limit: {}}}}"),
      isSilent: services("a: {image: x, deploy: {resources: {limits: {}}}}")),
    CheckCase(
      rule: "key-unknown",
      fires: services("a: {image: x, pre_start: [{cmd: [x]}]}"),
      isSilent: services(
        "a: {image: x, pull_refresh_after: 24h, pre_start: [{command: [x]}]}",
        "b: {provider: {type: model, options: {model: y}}}")),
    CheckCase(
      rule: "value-type", fires: services("a: {image: x, ports: '80:80'}"),
      isSilent: services("a: {image: x, ports: [80, '81:81', {target: 82}]}")),
    CheckCase(
      rule: "value-type", fires: services("a: {image: x, ports: [80: 80]}"),
      isSilent: services("a: {image: x, ports: [80:80]}")),
    CheckCase(
      rule: "value-type", fires: services("a: {image: x, environment: [A: b]}"),
      isSilent: services("a: {image: x, environment: {A: b, B: 1, C: true, D: }}")),
    CheckCase(
      rule: "value-type", fires: services("a: {image: x, depends_on: [{b: {}}]}", "b: {image: y}"),
      isSilent: services("a: {image: x, depends_on: [b]}", "b: {image: y}")),
    CheckCase(
      rule: "value-type", fires: services("a: {image: x, user: 1000}"),
      isSilent: services("a: {image: x, user: '1000'}")),
    CheckCase(
      rule: "value-type", fires: services("a: {image: x, volumes: }"),
      isSilent: services("a: {image: x, volumes: [], command: }")),
    CheckCase(
      rule: "value-type", fires: "version: 3.8\n" + services("a: {image: x}"),
      isSilent: "version: '3.8'\n" + services("a: {image: x}")),
    CheckCase(
      rule: "value-invalid", fires: services("a: {image: x, mem_limit: 1x}"),
      isSilent: services("a: {image: x, mem_limit: 1g}")),
    CheckCase(
      rule: "value-invalid", fires: services("a: {image: x, depends_on: {b: {condition: ready}}}"),
      isSilent: services("a: {image: x, depends_on: {b: {condition: service_healthy}}}")),
    CheckCase(
      rule: "value-type", fires: services("a: {image: x, environment: [80]}"),
      isSilent: services("a: {image: x, environment: ['80', A=80]}")),
    CheckCase(
      rule: "value-invalid", fires: services("a: {image: x, mem_limit: ''}"),
      isSilent: services("a: {image: x, mem_limit: '${M:-}', user: ''}")),
    CheckCase(
      rule: "value-invalid", fires: services("a: {image: x, init: ''}"),
      isSilent: services("a: {image: x, init: true}")),
    CheckCase(
      rule: "value-invalid", fires: services("a: {image: x, pull_policy: newer}"),
      isSilent: services(
        "a: {image: x, pull_policy: every_1d12h}", "b: {image: x, pull_policy: missing}")),
    CheckCase(
      rule: "value-invalid", fires: services("a: {image: x, oom_score_adj: -1001}"),
      isSilent: services("a: {image: x, oom_score_adj: -1000}")),
    CheckCase(
      rule: "value-invalid", fires: services("a: {image: x, env_file: [e]}"),
      isSilent: services("a: {image: x}"), files: ["e": "no setting\n"]),
    CheckCase(
      rule: "reference-missing", fires: services("a: {image: x, extends: bas}", "base: {image: y}"),
      isSilent: services("a: {image: x, extends: base}", "base: {image: y}")),
    CheckCase(
      rule: "no-services", fires: "version: '3.8'\n", isSilent: services("a: {image: x}")),
    CheckCase(
      rule: "not-checked", fires: services("a: {image: x, ports: [22:22]}"),
      isSilent: services("a: {image: x, ports: ['22:22']}")),
  ]

  /// Values of the right type that do not look as compose wants them.
  private static let forms: [CheckCase] = [
    ("container_name: ''", "container_name: '${NAME:-}'"),
    ("container_name: a", "container_name: db-1"),
    ("container_name: my db", "container_name: my_db"),
    ("cpu_period: 50ms", "cpu_period: '50000'"),
    ("gpus: '2'", "gpus: all"),
    ("blkio_config: {wait: 1}", "blkio_config: {weight: 300}"),
    ("group_add: [video, video]", "cap_add: [KILL, KILL]"),
    ("ports: [{target: 80/tcp}]", "ports: [{target: '80'}]"),
    ("deploy: {restart_policy: {delay: '5'}}", "deploy: {restart_policy: {delay: 5s}}"),
    ("develop: {watch: [{path: ., action: copy}]}", "develop: {watch: [{path: ., action: sync}]}"),
  ].map { refused, taken in
    CheckCase(
      rule: refused.hasPrefix("blkio") ? "key-unknown" : "value-invalid",
      fires: services("a: {image: x, \(refused)}"), isSilent: services("a: {image: x, \(taken)}"))
  }

  private static let names: [CheckCase] = [
    CheckCase(
      rule: "value-invalid", fires: services("my db: {image: x}"),
      isSilent: services("my.db_1-a: {image: x}")),
    CheckCase(
      rule: "value-invalid", fires: services("a: {image: x}", top: "volumes: {my data: {}}"),
      isSilent: services("a: {image: x}", top: "volumes: {my-data: {}}")),
    CheckCase(
      rule: "volume-undeclared",
      fires: services("a: {image: x, volumes: ['dbdata:/d']}", top: "volumes: {db-data: {}}"),
      isSilent: services(
        "a: {image: x, volumes: ['db-data:/d', '/e', './f:/f']}", top: "volumes: {db-data: {}}"),
      fixes: ["a.volumes=db-data:/d"]),
    CheckCase(
      rule: "network-undeclared", fires: services("a: {image: x, networks: [back]}"),
      isSilent: services("a: {image: x, networks: [back, default]}", top: "networks: {back: }")),
    CheckCase(
      rule: "secret-undeclared", fires: services("a: {image: x, secrets: [s]}"),
      isSilent: services("a: {image: x, secrets: [s]}", top: "secrets: {s: {file: ./s}}")),
    CheckCase(
      rule: "volume-name-letter",
      fires: services("a: {image: x, volumes: ['d:/data']}", top: "volumes: {d: {}}"),
      isSilent: services("a: {image: x, volumes: ['dd:/data']}", top: "volumes: {dd: {}}")),
    CheckCase(
      rule: "depends-on-unknown",
      fires: services("a: {image: x, network_mode: 'service:bb'}", "b: {image: y}"),
      isSilent: services(
        "a: {image: x, network_mode: 'service:b', links: ['b:c']}", "b: {image: y}")
    ),
  ]

  private static let settings: [CheckCase] = [
    CheckCase(
      rule: "image-unset", fires: services("a: {command: x}"),
      isSilent: services("a: {build: .}", "b: {provider: {type: t}}")),
    CheckCase(
      rule: "image-unset", fires: services("a: {image: ''}"),
      isSilent: services("a: {image: '${IMAGE:-}'}")),
    CheckCase(
      rule: "settings-contradict",
      fires: services("a: {image: x, network_mode: host, networks: [default]}"),
      isSilent: services("a: {image: x, network_mode: host}")),
    CheckCase(
      rule: "settings-contradict",
      fires: services("a: {image: x, mem_limit: 1g, deploy: {resources: {limits: {memory: 2g}}}}"),
      isSilent: services(
        "a: {image: x, mem_limit: 1g, deploy: {resources: {limits: {memory: 1024m}}}}")),
    CheckCase(
      rule: "restart-unknown", fires: services("a: {image: x, restart: allways}"),
      isSilent: services("a: {image: x, restart: 'on-failure:3'}"), fixes: ["a.restart=always"]),
    CheckCase(
      rule: "secret-without-source", fires: services("a: {image: x}", top: "secrets: {s: {}}"),
      isSilent: services("a: {image: x}", top: "secrets: {s: {external: true}}")),
    CheckCase(
      rule: "healthcheck-form",
      fires: services("a: {image: x, healthcheck: {test: [curl, -f, localhost]}}"),
      isSilent: services("a: {image: x, healthcheck: {test: [CMD, curl, -f, localhost]}}"),
      fixes: [#"a.healthcheck.test=["CMD", "curl", "-f", "localhost"]"#]),
    CheckCase(
      rule: "healthcheck-form",
      fires: services("a: {image: x, healthcheck: {test: [CMD, 'curl localhost']}}"),
      isSilent: services("a: {image: x, healthcheck: {test: [CMD-SHELL, 'curl localhost']}}"),
      fixes: [#"a.healthcheck.test=["CMD-SHELL", "curl localhost"]"#]),
    CheckCase(
      rule: "dollar-in-secret", fires: services("a: {image: x, environment: {PASSWORD: a$bc}}"),
      isSilent: services(
        "a: {image: x, environment: {PASSWORD: a$$bc, TOKEN: $T, SECRET: '${S}x', GREETING: a$b}}"),
      fixes: ["a.environment.PASSWORD=a$bc"]),
  ]
}
