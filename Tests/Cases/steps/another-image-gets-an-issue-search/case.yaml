# The link holds only the constant words, and the project's own image gets none.
- run: logtriage ./pulled
  output:
    has: https://github.com/grafana/grafana/issues?q=%22The+widget+registry+went+astray+for+user%22
- run: logtriage ./built
  output:
    lacks: github.com
# Without a project, the banner names the product.
- run: logtriage ./banner.log
  output:
    has: https://github.com/grafana/grafana/issues
