# A last error in unknown words is a fault.
- run: logtriage ./fatal --brief
  status: 1
- run: logtriage ./info --brief
  status: 0
