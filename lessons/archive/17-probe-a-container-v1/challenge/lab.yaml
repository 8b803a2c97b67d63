load: {shop.local/: 0, shop.local/orders: 0, shop.local/cart: 20, shop.local/pay: 0}
