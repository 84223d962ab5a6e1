extension CheckCase {
  /// Mismatches of paths and of secrets.
  static let mismatch: [CheckCase] = [
    CheckCase(
      rule: "file-beside-path", fires: prometheus(at: "/etc/prometheus.yml"),
      isSilent: prometheus(at: "/etc/prometheus/prometheus.yml"), files: ["prometheus.yml": "a: 1"]),
    CheckCase(
      rule: "handed-path-differs", fires: php(at: "/app"), isSilent: php(at: "/srv/site"),
      files: [
        "site.conf": """
        root /srv/site;
        fastcgi_pass php:9000;
        fastcgi_param SCRIPT_FILENAME $document_root$fastcgi_script_name;
        """
      ]),
    CheckCase(
      rule: "shared-secret-differs", fires: agent(token: "other-22222"),
      isSilent: agent(token: "first-11111"), fixes: ["agent.environment.API_TOKEN=first-11111"]),
    // The agent has a secret of the hub, whose other one is for another client.
    CheckCase(
      rule: "shared-secret-differs", fires: agent(token: "other-22222"),
      isSilent: """
        services:
          hub: {image: hub, environment: {AGENT_PASSWORD: first-11111, JOB_PASSWORD: other-22222}}
          agent:
            image: agent
            environment:
              {HUB_URL: 'http://hub:80', HUB_PASSWORD: first-11111, MAIL_PASSWORD: third-33333}
        """, fixes: ["agent.environment.API_TOKEN=first-11111"]),
    // The agent's token is that of its other server.
    CheckCase(
      rule: "shared-secret-differs", fires: agent(token: "other-22222"),
      isSilent: """
        services:
          hub: {image: hub, environment: {ADMIN_TOKEN: first-11111}}
          mail: {image: mail, environment: {MAIL_TOKEN: other-22222}}
          agent:
            image: agent
            environment:
              {HUB_URL: 'http://hub:80', MAIL_URL: 'http://mail', MAIL_TOKEN: other-22222}
        """, fixes: ["agent.environment.API_TOKEN=first-11111"]),
  ]

  private static func prometheus(at path: String) -> String {
    "services:\n  p: {image: prom/prometheus, volumes: ['./prometheus.yml:\(path)']}\n"
  }

  private static func php(at path: String) -> String {
    """
    services:
      web: {image: nginx, volumes: ['./site.conf:/etc/nginx/conf.d/site.conf', 'site:/srv/site']}
      php: {image: php, volumes: ['site:\(path)']}
    volumes: {site: }
    """
  }

  private static func agent(token: String) -> String {
    """
    services:
      hub: {image: hub, environment: {API_TOKEN: first-11111}}
      agent: {image: agent, environment: {HUB_URL: 'http://hub:80', API_TOKEN: \(token)}}
    """
  }
}
