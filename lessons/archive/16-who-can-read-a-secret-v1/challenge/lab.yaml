load: {shop.local/: 0, shop.local/orders: 10, shop.local/cart: 0, shop.local/pay: 0}
