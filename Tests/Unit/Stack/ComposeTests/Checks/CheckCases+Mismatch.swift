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
