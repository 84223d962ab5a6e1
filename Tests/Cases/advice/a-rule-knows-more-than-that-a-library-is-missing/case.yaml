# The Dockerfile shows where the library is missing, and the rule for Prisma how to get it.
- run: logtriage . --width 200
  status: 1
  output:
    has: ["before `prisma generate` runs", "then build and recreate api"]
    lacks: [Install the package that has]
