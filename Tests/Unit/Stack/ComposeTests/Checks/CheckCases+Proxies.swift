extension CheckCase {
  private static func proxy(_ ports: String, front: String? = nil) -> String {
    let web = "web: {image: nginx, ports: [\(ports)], volumes: ['./a.conf:/a.conf']}"
    let tls = front.map { "tls: {image: haproxy, ports: ['\($0)'], depends_on: [web]}" }
    return services(["app: {build: .}", web] + [tls].compactMap { $0 })
  }

  private static func proxied(except hosts: String) -> String {
    services(
      "api: {build: .}",
      "job: {build: ., environment: {API_URL: 'http://api:8000', "
        + "http_proxy: 'http://proxy.example.com:3128', no_proxy: '\(hosts)'}}")
  }

  /// Checks of forwarded headers and of proxy variables.
  static let proxies: [CheckCase] = [
    CheckCase(
      rule: "forwarded-host-lacks-port", fires: proxy("'8080:80'"), isSilent: proxy("'80:80'"),
      files: ["a.conf": "proxy_pass http://app:8000;\nproxy_set_header Host $host;\n"]),
    CheckCase(
      rule: "forwarded-scheme-wrong", fires: proxy("", front: "443:443"),
      isSilent: proxy("", front: "80:80"),
      files: [
        "a.conf": "proxy_pass http://app:8000;\nproxy_set_header X-Forwarded-Proto $scheme;\n"
      ]),
    CheckCase(
      rule: "client-proxied", fires: proxied(except: "localhost"),
      isSilent: proxied(except: "localhost,api"), fixes: ["job.environment.no_proxy=localhost,api"]),
  ]
}
