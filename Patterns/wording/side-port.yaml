class: side-port
title: An open port does not show that the program is ready
words: [metrics, pprof, debugger, dt_socket]
