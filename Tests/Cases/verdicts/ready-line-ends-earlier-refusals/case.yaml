# A refused connection before the ready line is over; one after it is not.
- run: logtriage ./before/start.log --brief
  output:
    begins: "RECOVERED "
- run: logtriage ./after/start.log --brief
  output:
    begins: "FAULTY "
