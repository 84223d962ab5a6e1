# The commands that send a server to the background. The first row that fits counts.
#
# program: its names, without a version. has: the arguments that do it; without the key, it does so
# by default, except with an argument of `unless`. with: an argument must be one of these, or contain one that has a `*`. path: the same
# for the path of the program, in lower case.
# The repair: `write` replaces those arguments or is added, `use` replaces the program, and `instead`
# the whole command, with {folder} for that of the program. setting: a line of a configuration file, which `write` replaces.
- {program: [service], has: [nginx, start], instead: [nginx, -g, 'daemon off;']}
- {program: [service], has: [nginx, restart], instead: [nginx, -g, 'daemon off;']}
- {program: [service], has: [apache2, start], instead: [apache2ctl, -D, FOREGROUND]}
- {program: [service], has: [apache2, restart], instead: [apache2ctl, -D, FOREGROUND]}
- {program: [service], has: [cron, start], instead: [cron, -f]}
- {program: [service], has: [start]}
- {program: [service], has: [restart]}
- {program: [nginx, openresty], unless: [-g, -t, -T, -s, -v, -V, -h], write: [-g, 'daemon off;']}
- {program: [nginx, openresty], has: ['daemon on;'], write: ['daemon off;']}
- {program: [apachectl, apache2ctl, httpd], has: [-k, start], write: [-D, FOREGROUND]}
- {program: [apachectl, apache2ctl], has: [start], write: [-D, FOREGROUND]}
# BusyBox's httpd has -p and stays with -f. Apache's has no -p, and its -f names the configuration.
- {program: [httpd], with: [-p], unless: [-f, -fv, -fvv, -vf, -vvf], write: [-f]}
- {program: [busybox], with: [httpd], unless: [-f, -fv, -fvv, -vf, -vvf], write: [-f]}
- {program: [httpd], with: ['*.conf'], unless: [-D, -DFOREGROUND, -X, -k, -t, -v, -V, -M, -S, -h, -c, -p], write: [-DFOREGROUND]}
- {program: [httpd], unless: [-D, -DFOREGROUND, -X, -f, -k, -t, -v, -V, -M, -S, -h, -c, -p, -fv, -fvv, -vf, -vvf],
  write: [-DFOREGROUND]}
- {program: [startup.sh], path: ['*tomcat*', '*catalina*'], instead: ['{folder}catalina.sh', run]}
- {program: [celery], has: [multi, start]}
- {program: [redis-server, valkey-server, keydb-server], has: [--daemonize, 'yes'], write: [--daemonize, 'no']}
- {program: [mongod, mongos], has: [--fork], write: []}
- {program: [mysqld], has: [--daemonize], write: []}
- {program: [pg_ctl, pg_ctlcluster], has: [start]}
- {program: [memcached, mosquitto, elasticsearch, opensearch, rails], has: [-d], write: []}
- {program: [gunicorn, rails, mosquitto], has: [--daemon], write: []}
- {program: [gunicorn, haproxy], has: [-D], write: []}
- {program: [celery], has: [--detach], write: []}
- {program: [rabbitmq-server], has: [-detached], write: []}
- {program: [kafka-server-start.sh], has: [-daemon], write: []}
- {program: [php-fpm], has: [-D], write: [-F]}
- {program: [php-fpm], unless: [-F, --nodaemonize, -t, -tt, -v, -i, -m, -h], write: [-F]}
- {program: [pm2], has: [start], unless: [--no-daemon], use: pm2-runtime}
- {program: [forever], has: [start], write: []}
- {program: [catalina.sh, caddy], has: [start], write: [run]}
- {program: [zkServer.sh], has: [start], write: [start-foreground]}
- {program: [cron, crond], unless: [-f, -n], write: [-f]}
- {program: [sshd], unless: [-D, -De, -d, -t, -T], write: [-D]}
- {program: [supervisord], unless: [-n, --nodaemon, -v, --version, -h], write: [-n]}
- {setting: daemon, write: '# daemon'}
- {setting: daemonize yes, write: daemonize no}
- {setting: 'daemon on;', write: 'daemon off;'}
- {setting: 'fork: true', write: 'fork: false'}
- {setting: daemonize = yes, write: daemonize = no}
- {setting: daemon = True, write: daemon = False}
- {setting: nodaemon=false, write: nodaemon=true}
