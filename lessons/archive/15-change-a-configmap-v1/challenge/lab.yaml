load: {shop.local/: 10, shop.local/orders: 0, shop.local/cart: 0, shop.local/pay: 0}
