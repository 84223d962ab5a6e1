# A main method that has only called a framework is no place; one that raises the error itself is.
- run: logtriage ./own.log
  output:
    has: Start at com/shop/Drawer.java:41
- run: logtriage ./framework.log
  output:
    lacks: Till.java
- run: logtriage ./in-main.log
  output:
    has: Start at com/shop/Till.java:9
