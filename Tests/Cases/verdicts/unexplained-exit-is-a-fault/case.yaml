# An error exit without known words counts beside a service that serves.
- run: logtriage ./exit-3 --brief
  status: 1
- run: logtriage ./exit-0 --brief
  status: 0
- run: logtriage ./exit-143 --brief
  status: 0
