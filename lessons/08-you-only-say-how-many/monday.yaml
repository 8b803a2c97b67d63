# The shop after the sale, with light traffic.
load:
  shop.local/: 120
  shop.local/cart: 45
  shop.local/pay: 12
