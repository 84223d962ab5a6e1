import StackModel
import Testing

struct BackgroundStartTests {
  @Test(arguments: [
    ("service nginx start", "nginx -g 'daemon off;'"),
    ("./prepare.sh && /etc/init.d/nginx start", "nginx -g 'daemon off;'"),
    ("#!/bin/sh\nset -e\nexec nginx\n# done\n", "exec nginx -g 'daemon off;'"),
    ("redis-server --daemonize yes --port $PORT", "redis-server --daemonize no --port $PORT"),
    ("gunicorn -D till:app", "gunicorn till:app"),
    ("httpd -p 8080", "httpd -p 8080 -f"),
    ("httpd -f /etc/till.conf", "httpd -f /etc/till.conf -DFOREGROUND"),
    ("/opt/tomcat/bin/startup.sh", "/opt/tomcat/bin/catalina.sh run"),
    ("pm2 start till.js", "pm2-runtime start till.js"),
    ("python till.py > log 2>&1 &", "python till.py > log 2>&1"),
  ])
  func theLastCommandIsKeptInTheForeground(script: String, foreground: String) {
    #expect(BackgroundStart(script: script)?.foregroundText == foreground)
  }

  @Test(arguments: [
    "nginx -g 'daemon off;'", "nginx -t", "service postgresql start && psql -f seed.sql",
    "redis-server --daemonize no", "till & wait", "echo 'a; nginx'", "nginx\nexec \"$@\"", "",
    "till \\\n  nginx", "httpd -f -p 8080 -c /etc/till.conf", "./startup.sh",
  ])
  func otherCommandsAreLeftAlone(script: String) {
    #expect(BackgroundStart(script: script) == nil)
  }

  @Test func anOptionAloneBelongsToTheProgramOfTheImage() {
    #expect(BackgroundStart(["--daemonize", "yes"])?.foregroundWords == ["--daemonize", "no"])
  }
}
