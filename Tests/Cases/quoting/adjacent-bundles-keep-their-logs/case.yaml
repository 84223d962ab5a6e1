# Bundles side by side keep their own logs.
- run: logtriage ./blog-broken
  output:
    has: blog/logs/web.log:1
    lacks: shop/logs
- run: logtriage ./shop-broken
  output:
    has: shop/logs/web.log:1
    lacks: blog/logs
