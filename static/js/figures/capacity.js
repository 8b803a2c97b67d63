export const draw = () => null;
