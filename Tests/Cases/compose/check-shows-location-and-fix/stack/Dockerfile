FROM shop:1
